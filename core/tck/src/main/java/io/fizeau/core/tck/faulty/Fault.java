package io.fizeau.core.tck.faulty;

/** A fault to inject into a {@link MemoryTransport}, with the TCK test that must detect it. */
public enum Fault {
    /** No fault. The transport must pass. */
    NONE(""),
    /** Drops a message periodically. */
    DROP("shouldKeepOrderAndContentOverTenThousandMessages"),
    /** Duplicates a message periodically. */
    DUPLICATE("shouldKeepOrderAndContentOverTenThousandMessages"),
    /** Reorders two messages periodically. */
    REORDER("shouldKeepOrderAndContentOverTenThousandMessages"),
    /** Corrupts a byte periodically. */
    CORRUPT("shouldKeepOrderAndContentOverTenThousandMessages"),
    /** Truncates long messages by one byte. */
    TRUNCATE("shouldEchoEverySizeUpToTheMax"),
    /** Coalesces two messages periodically. */
    MERGE("shouldKeepOrderAndContentOverTenThousandMessages"),
    /** Returns ACCEPTED for an oversized message. */
    ACCEPT_TOO_LONG("shouldRefuseAMessageOneByteTooLong"),
    /** Delivers a message that was never sent. */
    SPURIOUS_MESSAGE("shouldDeliverNothingThatWasNotSent"),
    /** Ignores flush, and holds a batched message until the next send. */
    IGNORE_FLUSH("shouldDeliverBatchedMessagesOnceFlushed"),
    /** Reports a complete flush, but sends the last message only in the next poll. */
    SEND_IN_POLLS_ONLY("shouldHaveSentEverythingOnceFlushed"),
    /** Holds a message sent from a callback until the next send, even when idle. */
    SKIP_CALLBACK_FLUSH("shouldFlushMessagesBatchedInCallbacks"),
    /** Delivers more than a poll's limit. */
    EXCEED_LIMIT("shouldDeliverWhenTheConnectionAloneIsPolled"),
    /** Buffers without limit while the peer does not read. */
    GROW_WITHOUT_BOUND("shouldApplyBackPressureWhilePeerDoesNotRead"),
    /** Throws instead of returning BACK_PRESSURED. */
    THROW_WHEN_FULL("shouldApplyBackPressureWhilePeerDoesNotRead"),
    /** Drops a message for which the handler returned RETRY because its echo was back-pressured. */
    DROP_WHEN_FULL("shouldNeitherDropNorDeadlockAnEchoUnderBackPressure"),
    /** Treats RETRY as CONSUMED. */
    IGNORE_RETRY("shouldRedeliverSameMessageAfterRetry"),
    /** Delivers a different message after RETRY. */
    RETRY_ANOTHER("shouldRedeliverSameMessageAfterRetry"),
    /** Does not wake a blocked send when its connection closes. */
    KEEP_SENDER_WAITING("shouldWakeBlockedSendWhenAnotherThreadCloses"),
    /** Stays in CONNECTING forever if there is no listener. */
    HANG_IN_CONNECT("shouldReportUnreachableWithoutListener"),
    /** Accepts and drops messages before the connection is open. */
    ACCEPT_BEFORE_OPEN("shouldRefuseToSendBeforeItIsOpen"),
    /** Throws from a send on a closed connection. */
    THROW_WHEN_CLOSED("shouldRefuseToSendOnceClosed"),
    /** Binds to an address that is in use. */
    STEAL_ADDRESS("shouldReportAddressInUse"),
    /** Throws on a second close. */
    CLOSE_ONCE_ONLY("shouldCloseIdempotently"),
    /** Calls onClosed again when the node closes. */
    REPORT_CLOSE_TWICE("shouldCallOnClosedOnceAndLast"),
    /** Discards unflushed messages in a graceful close. */
    CLOSE_WITHOUT_FLUSH("shouldDeliverEverythingBeforeItClosesGracefully"),
    /** Reports the peer's close before the handler has consumed all of its messages. */
    CLOSE_BEFORE_THE_LAST_MESSAGE("shouldPassDeliveredMessagesToHandlerAfterSenderCloses"),
    /** Does not unbind its address when the node closes. */
    LEAK_ADDRESS("shouldRestartAtTheSameAddress"),
    /** Closes the connections with their listener. */
    CLOSE_ALL_WITH_LISTENER("shouldKeepConnectionsWhenTheListenerCloses"),
    /** Does not wake a blocked poll when its connection closes. */
    KEEP_POLLER_WAITING("shouldWakeAThreadThatPollsWhenItsConnectionCloses"),
    /** Does not wake a blocked poll when its node closes. */
    LEAVE_CONNECTIONS_OPEN("shouldWakeBlockedThreadsWhenNodeCloses"),
    /** Never notifies the client that the server closed. */
    HIDE_CLOSE_FROM_CLIENT("shouldNotifyClientWhenServerClosesConnection"),
    /** Never notifies the server that the client closed. */
    HIDE_CLOSE_FROM_SERVER("shouldNotifyServerWhenClientClosesConnection"),
    /** Reports the close of the peer's connection, but not of the peer's node. */
    HIDE_NODE_CLOSE("shouldNotifyClientWhenServerNodeCloses"),
    /** Swallows exceptions from handlers. */
    SWALLOW_EXCEPTION("shouldCloseOnlyTheConnectionWhoseHandlerThrows"),
    /** Closes every connection of the node when a handler throws. */
    CLOSE_ALL_ON_EXCEPTION("shouldCloseOnlyTheClientConnectionWhoseHandlerThrows"),
    /** Drops messages that are sent from onOpen. */
    DROP_IN_ON_OPEN("shouldSendFromInsideOnOpen"),
    /** Ignores a close from inside a callback. */
    IGNORE_CLOSE_IN_CALLBACK("shouldLetAHandlerCloseFromInsideACallback"),
    /** Drops messages that are sent from a thread other than the delivering thread. */
    DROP_FROM_OTHER_THREAD("shouldDeliverWhileAnotherThreadSends"),
    /** Periodically delivers a message on the wrong connection. */
    CROSS_CONNECTIONS("shouldServeManyConnectionsOfOneNode"),
    /** Keeps a connection open although the peer violates the protocol. */
    TOLERATE_GARBAGE("shouldCloseAndCountAConnectionThatSendsGarbage"),
    /** Listens at a TCP port, but does not declare TCP. */
    HIDE_TCP("shouldListenWithTheDeclaredWireProtocol"),
    /** Leaves a thread running. */
    LEAK_THREAD("shouldNotLeakResources"),
    /** Leaves a descriptor open. */
    LEAK_DESCRIPTOR("shouldNotLeakResources"),
    /** Leaves a file behind. */
    LEAK_FILE("shouldNotLeakResources"),
    /** Allocates for every message. */
    ALLOCATE("shouldNotAllocateInSteadyState"),
    /** Sends a group's messages only to its first receiver. */
    GROUP_OF_ONE("shouldDeliverEachGroupMessageToEveryReceiver"),
    /** Discards a group message that a handler refuses. */
    GROUP_IGNORES_RETRY("shouldRedeliverARefusedGroupMessageToThatReceiverOnly"),
    /** Drops the copy of a slow group receiver, although it declares flow control. */
    GROUP_DROPS_WHEN_FULL("shouldWaitForASlowGroupReceiverOnlyIfFlowControlled"),
    /** Keeps waiting for a group receiver that has left. */
    GROUP_KEEPS_RECEIVER("shouldLetGroupReceiversJoinLateAndLeave");

    private final String test;

    Fault(final String test) {
        this.test = test;
    }

    /** Returns the name of the TCK test that must detect this fault, or an empty string for {@link #NONE}. */
    public String test() {
        return test;
    }

    /** Returns the spec with the options that expose this fault. */
    public String spec() {
        return switch (this) {
            case KEEP_SENDER_WAITING, KEEP_POLLER_WAITING, LEAVE_CONNECTIONS_OPEN -> "memory?blocking=true";
            case TOLERATE_GARBAGE, HIDE_TCP -> "memory?port=true";
            case GROUP_OF_ONE, GROUP_IGNORES_RETRY, GROUP_DROPS_WHEN_FULL, GROUP_KEEPS_RECEIVER -> "memory?group=true";
            default -> "memory";
        };
    }
}
