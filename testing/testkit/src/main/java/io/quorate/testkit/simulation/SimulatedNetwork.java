package io.quorate.testkit.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Delivers messages: late, twice, out of order, or not at all. Threads: the simulation thread. */
final class SimulatedNetwork {

    /**
     * The path between one client and one node, shared by all their connections. Each direction can be cut, by several
     * faults at once.
     */
    static final class Route {
        private final int client;
        private final int node;
        private int requestCuts;
        private int replyCuts;
        private long heldUntilNs;
        private long storesHeldUntilNs;
        private long distanceNs;
        private boolean isDirect;
        private boolean carriesHeldRequests = true;
        private @Nullable Bandwidth up;
        private @Nullable Bandwidth down;

        Route(final int client, final int node) {
            this.client = client;
            this.node = node;
        }

        boolean carriesHeldRequests() {
            return carriesHeldRequests;
        }

        /** Makes its client act like one whose transport carries no held requests. */
        void carryNoHeldRequests() {
            carriesHeldRequests = false;
        }

        /** Adds this much to every round trip. */
        void setDistance(final long roundTripNs) {
            distanceNs = roundTripNs / 2;
        }

        long roundTripNs() {
            return 2 * distanceNs;
        }

        /** Lets requests and replies share links with other routes. Call it once. */
        void limitBandwidth(final Bandwidth ofRequests, final Bandwidth ofReplies) {
            up = ofRequests;
            down = ofReplies;
        }

        /** As on the direct transport, the window of pieces then adapts, and the client notices bytes that complete no reply in time. */
        void makeDirect() {
            isDirect = true;
        }

        boolean isDirect() {
            return isDirect;
        }

        int client() {
            return client;
        }

        int node() {
            return node;
        }

        /** Adds a cut (+1) or removes one (-1) in the chosen directions. */
        void cut(final boolean requests, final boolean replies, final int change) {
            requestCuts += requests ? change : 0;
            replyCuts += replies ? change : 0;
        }

        /** Holds back all requests until the given time, including those in flight. */
        void hold(final long untilNs) {
            heldUntilNs = Math.max(heldUntilNs, untilNs);
        }

        /** Holds back only store requests. Other requests may overtake them, as they overtake large ones. */
        void holdStores(final long untilNs) {
            storesHeldUntilNs = Math.max(storesHeldUntilNs, untilNs);
        }
    }

    /** One direction of one connection. */
    static final class Link {
        private final String name;
        private final Route route;
        private final boolean requests;
        private final SimulatedProcess receiver;
        private long lastArrivalNs;
        private Bandwidth.@Nullable Flow flow;

        Link(final String name, final Route route, final boolean requests, final SimulatedProcess receiver) {
            this.name = name;
            this.route = route;
            this.requests = requests;
            this.receiver = receiver;
        }

        String name() {
            return name;
        }

        /** Whether the client has heard of its bytes. Of its own, it hears by the credit for pieces. */
        boolean hasCarriedSince(final long instantNs) {
            return route.isDirect && flow != null && flow.hasCarriedSince(instantNs, requests);
        }

        /** Drops what waits for bandwidth, since the connection has broken. */
        void discard() {
            if (flow != null) {
                flow.discard();
                flow = null;
            }
        }

        /** Null if the route has no limit. */
        private Bandwidth.@Nullable Flow flow() {
            final Bandwidth bandwidth = requests ? route.up : route.down;
            if (flow == null && bandwidth != null) {
                flow = bandwidth.new Flow(route);
            }
            return flow;
        }

        private long heldUntilNs(final boolean isStore) {
            return !requests ? 0 : isStore ? Math.max(route.heldUntilNs, route.storesHeldUntilNs) : route.heldUntilNs;
        }

        private boolean isCut() {
            return (requests ? route.requestCuts : route.replyCuts) > 0;
        }
    }

    private final SimulatedWorld world;
    private final FaultPlan faults;
    private final int nodeCount;
    private final List<Route> routes = new ArrayList<>();
    private int inTransit;

    SimulatedNetwork(final SimulatedWorld world, final FaultPlan faults, final int clientCount, final int nodeCount) {
        this.world = world;
        this.faults = faults;
        this.nodeCount = nodeCount;
        for (int client = 0; client < clientCount; client++) {
            for (int node = 0; node < nodeCount; node++) {
                routes.add(new Route(client, node));
            }
        }
    }

    Route route(final int client, final int node) {
        return routes.get(client * nodeCount + node);
    }

    /** Adds this much to every round trip of a client. */
    void setDistance(final int client, final long roundTripNs) {
        for (int node = 0; node < nodeCount; node++) {
            route(client, node).setDistance(roundTripNs);
        }
    }

    /** All routes, grouped by client. */
    List<Route> routes() {
        return Collections.unmodifiableList(routes);
    }

    /** Delivers a message zero or more times; returns the number of copies. */
    int transmit(final Link link, final Runnable delivery) {
        return transmit(link, false, delivery);
    }

    /** As above, for a message that takes bandwidth, and may be a store request. A limited route must not duplicate messages. */
    int transmit(final Link link, final boolean isStore, final Bandwidth.Message message) {
        final Bandwidth.Flow flow = link.flow();
        if (flow == null) {
            return transmit(link, isStore, message.delivery());
        }
        flow.send(new Bandwidth.Message(
                message.bytes(), message.expiresNs(), () -> transmit(link, isStore, message.delivery())));
        return 1;
    }

    private int transmit(final Link link, final boolean isStore, final Runnable delivery) {
        if (link.isCut() || faults.strikes(FaultClass.DROP, link.name)) {
            return 0;
        }
        long arrivalNs = world.nowNs() + faults.delayNs(link.name) + link.route.distanceNs;
        if (!faults.isOn(FaultClass.REORDER)) {
            arrivalNs = Math.max(arrivalNs, link.lastArrivalNs + 1);
            link.lastArrivalNs = arrivalNs;
        } else if (arrivalNs < link.lastArrivalNs) {
            faults.happened(FaultClass.REORDER, link.name);
        } else {
            link.lastArrivalNs = arrivalNs;
        }
        int copies = 1;
        deliverAt(link, isStore, arrivalNs, delivery);
        if (faults.strikes(FaultClass.DUPLICATE, link.name)) {
            copies++;
            deliverAt(link, isStore, arrivalNs + faults.duplicateDelayNs(), delivery);
        }
        if (faults.strikes(FaultClass.LATE_DUPLICATE, link.name)) {
            copies++;
            deliverAt(link, isStore, arrivalNs + faults.lateDelayNs(), delivery);
        }
        return copies;
    }

    /** How many messages are still to arrive, duplicates included. */
    int inTransitCount() {
        return inTransit;
    }

    private void deliverAt(final Link link, final boolean isStore, final long timeNs, final Runnable delivery) {
        inTransit++;
        link.receiver.at(timeNs, () -> arrive(link, isStore, delivery));
    }

    private void arrive(final Link link, final boolean isStore, final Runnable delivery) {
        if (world.nowNs() < link.heldUntilNs(isStore)) {
            link.receiver.at(link.heldUntilNs(isStore), () -> arrive(link, isStore, delivery));
        } else {
            inTransit--;
            delivery.run();
        }
    }
}
