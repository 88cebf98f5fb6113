package io.fizeau.results.run;

/** The notes that any fork may have. A fork lacks those that do not apply to it. */
public final class Notes {
    /** The version, collector and heap size of the JVM, such as {@code 17.0.9 G1 heap 512m}. */
    public static final SideNote JVM = new SideNote("Jvm");

    /** The JVM options that client and server share, separated by spaces. */
    public static final SideNote JVM_ARGS = new SideNote("JvmArgs");

    /** A checksum of Fizeau's jar. */
    public static final SideNote BUILD = new SideNote("Build");

    /** A checksum of the plug-ins' files; absent without plug-ins. */
    public static final SideNote PLUGINS = new SideNote("Plugins");

    /** The CPU to which the measuring thread is pinned, or why it is not. */
    public static final SideNote CPU = new SideNote("Cpu");

    /** Who runs the transport's work: its threading mode, in lower case. */
    public static final SideNote THREADING = new SideNote("Threading");

    /** How the measuring thread waits, such as {@code spin}. */
    public static final SideNote WAITS = new SideNote("Waits");

    /** The spec string with the effective value of every option. */
    public static final SideNote SETTINGS = new SideNote("Settings");

    /** The options that differ from their defaults, separated by commas. */
    public static final SideNote NON_DEFAULT_OPTIONS = new SideNote("NonDefaultOptions");

    /** The transport's own threads, with their roles and CPUs. */
    public static final SideNote TRANSPORT_THREADS = new SideNote("TransportThreads");

    /** The size of a send batch; absent if the transport does not batch. */
    public static final SideNote BATCH_BYTES = new SideNote("BatchBytes");

    /** The threading mode of the media driver; absent without one. */
    public static final SideNote DRIVER = new SideNote("Driver");

    /** The number of the transport's spinning threads, apart from workers; absent if 0. */
    public static final SideNote DRIVER_SPINS = new SideNote("DriverSpins");

    /** The number of the driver's threads that are not pinned to one CPU; absent if 0. */
    public static final SideNote DRIVER_UNPINNED = new SideNote("DriverUnpinned");

    /** What the transport used instead of what was requested; absent if nothing. */
    public static final SideNote FALLBACK = new SideNote("Fallback");

    /** The socket buffers that the kernel has capped; absent if none. */
    public static final SideNote BUFFER_CAP = new SideNote("BufferCap");

    /** Whether a buffer of {@link #BUFFER_CAP} sets the window: {@code true} or {@code false}. */
    public static final SideNote BUFFER_CAPS_WINDOW = new SideNote("BufferCapsWindow");

    /** The command that lifts the {@link #BUFFER_CAP}. */
    public static final SideNote BUFFER_REMEDY = new SideNote("BufferRemedy");

    /** The options that would set the transport's window, separated by commas; absent if the user has set one, or there is none. */
    public static final Note UNSET_WINDOW_OPTIONS = new Note("unsetWindowOptions");

    /** Whether the default window may overflow a queue: an unknown one, or that of the other direction. Absent on loopback. */
    public static final Note WINDOW_LACKS_QUEUE = new Note("windowLacksQueue");

    /** The number of the load generator's threads. */
    public static final Note CLIENT_THREADS = new Note("clientThreads");

    /** The number of an open loop's receiver threads. */
    public static final Note CLIENT_RECEIVERS = new Note("clientReceivers");

    /** How the {@link #CLIENT_RECEIVERS} wait. */
    public static final Note CLIENT_RECEIVERS_WAIT = new Note("clientReceiversWait");

    /** How the client's transport waits, if it has its own thread. */
    public static final Note CLIENT_TRANSPORT_WAITS = new Note("clientTransportWaits");

    /** The CPUs that the fork may use, such as {@code 0-3,8}. */
    public static final Note ALLOWED_CPUS = new Note("allowedCpus");

    /** The number of cores among the {@link #ALLOWED_CPUS} on which a thread can spin. */
    public static final Note USABLE_CORES = new Note("usableCores");

    /** The same as {@link #ALLOWED_CPUS}, for a server on another host; absent on one host. */
    public static final Note SERVER_ALLOWED_CPUS = new Note("serverAllowedCpus");

    /** The same as {@link #USABLE_CORES}, for such a server. */
    public static final Note SERVER_USABLE_CORES = new Note("serverUsableCores");

    /** Where the server ran: {@code thread}, {@code process}, or its address. */
    public static final Note SERVER = new Note("server");

    /** The spec string that the server was given. */
    public static final Note SERVER_TRANSPORT = new Note("serverTransport");

    /** The CPUs of the server's workers, if it has several. */
    public static final Note SERVER_WORKER_CPUS = new Note("serverWorkerCpus");

    /** Why the server's metrics are unavailable. */
    public static final Note SERVER_METRICS = new Note("serverMetrics");

    /** The version of the fork's managed process; empty if the process printed none. */
    public static final Note PROCESS_VERSION = new Note("processVersion");

    /** The source of the client's protocol counters, or why it has none. */
    public static final Note PROTOCOL_COUNTERS = new Note("protocolCounters");

    /** The same as {@link #PROTOCOL_COUNTERS}, for the server. */
    public static final Note PROTOCOL_COUNTERS_SERVER = new Note("protocolCountersServer");

    /** The congestion control of the client's TCP socket, or why it is unavailable. */
    public static final Note TCP_CONGESTION = new Note("tcpCongestion");

    /** The same as {@link #TCP_CONGESTION}, for the server. */
    public static final Note TCP_CONGESTION_SERVER = new Note("tcpCongestionServer");

    /** The maximum segment size of the client's TCP socket, in bytes. */
    public static final Note TCP_MSS = new Note("tcpMss");

    /** The retransmission timeout of the client's TCP socket, in milliseconds. */
    public static final Note TCP_RTO = new Note("tcpRto");

    /** The impairment that the fork's parameters ask for. */
    public static final Note REQUESTED_IMPAIRMENT = new Note("impair");

    /** Whether and how the fork's traffic crosses the emulated link. */
    public static final Note OVER_LINK = new Note("overLink");

    /** The name of the link emulator; absent without one. */
    public static final Note LINK = new Note("link");

    /** The impairment that the emulator applied, with its seed. */
    public static final Note IMPAIRMENT = new Note("impairment");

    /** {@code OK}, or the kind of the emulator's fault, such as {@code DELAY_INACCURATE}. */
    public static final Note LINK_STATUS = new Note("link.status");

    /** The explanation of the {@link #LINK_STATUS}. */
    public static final Note LINK_VERDICT = new Note("link.verdict");

    /** The number of packets that a full socket receive buffer dropped behind the link. */
    public static final Note LINK_RECEIVER_OVERRUNS = new Note("link.receiverOverruns");

    /** The packet rate that the emulator can forward on this host. */
    public static final Note LINK_PACKETS_PER_SECOND = new Note("link.packetsPerSecond");

    /** The fork's packet capture, relative to the run folder. */
    public static final Note PACKET_CAPTURE = new Note("pcap");

    /** The values of a shared fork's parameter in the order of their measurement, or for a warm step of a sweep, {@code search} or its JVM's later round. */
    public static final Note SHARED_FORK = new Note("sharedFork");

    /** Identifies the forks that ran together in time slices. */
    public static final Note SLICE_GROUP = new Note("sliceGroup");

    /** Why a fork ran unsliced although time slicing was requested. */
    public static final Note UNSLICED = new Note("unsliced");

    /** Marks a fork that failed because slicing would distort its results. */
    public static final Note SLICE_DISTORTION = new Note("sliceDistortion");

    /** Marks a fork that the interruption of its run aborted. Such a fork has not failed by itself. */
    public static final Note INTERRUPTED = new Note("interrupted");

    /** Why the coordinator could not read the fork's report. */
    public static final Note UNREADABLE_REPORT = new Note("notes");

    /** The round trip of a cache line between the CPUs of client and server, just after a fork without slices. */
    public static final Note CORE_TO_CORE_NS = new Note("coreToCoreNs");

    /** The fork's resident memory, if the fork knows it. */
    public static final Note RESIDENT_BYTES = new Note("residentBytes");

    /** The duration of one invocation of a jar's benchmark method. */
    public static final Note INVOCATION_NS = new Note("invocationNs");

    /** The number of operations by which JMH divides each time. */
    public static final Note OPERATIONS_PER_INVOCATION = new Note("operationsPerInvocation");

    /** The methods of the fork's {@code @Group}, separated by spaces. */
    public static final Note GROUP_METHODS = new Note("groupMethods");

    /** The names of the fork's {@code @AuxCounters}, separated by spaces. */
    public static final Note AUX_COUNTERS = new Note("auxCounters");

    /** The replaced libraries that the fork used, and that differ from the originals, separated by spaces. */
    public static final Note LIBRARIES = new Note("libraries");

    /** Marks a fork that ran neither the replaced library that the user named, nor any other that differs. */
    public static final Note UNUSED_LIBRARY = new Note("unusedLibrary");

    /** The {@link PlannedTimes} of a suite's fork. */
    public static final Note TIMES = new Note("times");

    /** The outcome of a sweep's step. */
    public static final Note SWEEP_OUTCOME = new Note("sweep");

    /** The reason for the {@link #SWEEP_OUTCOME}. */
    public static final Note SWEEP_REASON = new Note("sweepReason");

    /** On the last fork of a confirmation, the number of forks for which its outcome stands. */
    public static final Note SWEEP_CONFIRMATION = new Note("sweepConfirmation");

    /** The number of the job's part that ran the fork. */
    public static final Note PART = new Note("part");

    /** The host on which that {@link #PART} ran. */
    public static final Note PART_HOST = new Note("host");

    private Notes() {}
}
