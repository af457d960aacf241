package io.quorate.comparison.internal.atomic;

/** One of an application's threads, which tries one write after another. */
interface Caller {

    /** Begins a write, and reports its end once, on any thread. */
    void attempt(End end);

    /** Receives the end of an attempt. */
    interface End {

        /**
         * The write took effect.
         *
         * @param number that of the counter, or 0 if the key is none
         */
        void onApplied(long number);

        void onConditionFailed();

        void onError(boolean isInDoubt, String message);
    }
}
