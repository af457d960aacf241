package io.quorate.samples.profiles;

import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A job that every instance of the service schedules, and only one at a time runs. */
@Component
class VisitReport {

    record Published(long visits) {}

    private final Accounts accounts;
    private final ApplicationEventPublisher listeners;

    VisitReport(final Accounts accounts, final ApplicationEventPublisher listeners) {
        this.accounts = accounts;
        this.listeners = listeners;
    }

    @Scheduled(fixedDelayString = "${report.every}")
    @SchedulerLock(name = "visit-report", lockAtLeastFor = "${report.at-least}")
    public void publish() {
        final long visits = accounts.visits();
        LoggerFactory.getLogger(VisitReport.class).info("{} visits so far", visits);
        listeners.publishEvent(new Published(visits));
    }
}
