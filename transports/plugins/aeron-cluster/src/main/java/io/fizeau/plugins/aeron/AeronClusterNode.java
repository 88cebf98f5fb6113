package io.fizeau.plugins.aeron;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusterMarkFile;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.ClusterServer;
import io.fizeau.core.cluster.StateMachine;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;

/**
 * One node of Aeron Cluster. The media driver, the archive and the service each have a thread. The consensus module runs on the
 * thread that creates and polls the node.
 */
final class AeronClusterNode implements ClusterServer {
    private static final int HEARTBEATS_PER_TIMEOUT = 5;
    private static final int STATUS_UPDATES_PER_TIMEOUT = 20;

    private static final int SEGMENT_BYTES = 16 << 20;
    private static final int FSYNC_DATA = 1;

    private final Deque<AutoCloseable> components = new ArrayDeque<>();
    private final ErrorHandler errors;
    private final AgentInvoker consensusModule;
    private final ElectionTimers timers;
    private volatile boolean isTerminated; // written by Aeron's threads

    AeronClusterNode(
            final ClusterContext context,
            final StateMachine stateMachine,
            final Path directory,
            final boolean isRestart) {
        this.errors = context.nodeContext().errors();
        final File archiveDirectory = directory.resolve("archive").toFile();
        final File clusterDirectory = directory.resolve("cluster").toFile();
        final int syncLevel = context.config().fsync().isReal() ? FSYNC_DATA : 0;
        deleteMarkFiles(archiveDirectory.toPath(), clusterDirectory.toPath());
        try {
            final ClusterDriver driver = new ClusterDriver(context);
            components.push(driver);
            final Archive.Context archive = archiveContext(context)
                    .aeronDirectoryName(driver.directoryName())
                    .archiveDir(archiveDirectory)
                    .fileSyncLevel(syncLevel)
                    .catalogFileSyncLevel(syncLevel);
            final AeronArchive.Context localArchive = new AeronArchive.Context()
                    .aeronDirectoryName(driver.directoryName())
                    .lock(NoOpLock.INSTANCE)
                    .controlRequestChannel(archive.localControlChannel())
                    .controlResponseChannel(archive.localControlChannel());
            components.push(Archive.launch(archive));
            // The launch of the consensus module blocks until the service has started.
            components.push(ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
                    .aeronDirectoryName(driver.directoryName())
                    .clusterDir(clusterDirectory)
                    .archiveContext(localArchive.clone())
                    .idleStrategySupplier(context.idleMode()::newStrategy)
                    .errorHandler(errors)
                    .terminationHook(() -> isTerminated = true)
                    .clusteredService(new StateMachineService(stateMachine))));
            final ConsensusModule.Context consensus = consensusContext(context)
                    .aeronDirectoryName(driver.directoryName())
                    .clusterDir(clusterDirectory)
                    .archiveContext(localArchive.clone())
                    .fileSyncLevel(syncLevel);
            this.timers = new ElectionTimers(consensus, context.config().electionTimeoutNs());
            final ConsensusModule module = ConsensusModule.launch(consensus);
            components.push(module);
            this.consensusModule = module.conductorAgentInvoker();
            if (!isRestart) {
                timers.beginFirstElection();
            }
        } catch (final RuntimeException e) {
            CloseHelper.quietCloseAll(components);
            throw e;
        }
    }

    private Archive.Context archiveContext(final ClusterContext context) {
        return new Archive.Context()
                .controlChannel("aeron:udp?endpoint=" + ClusterEndpoint.ARCHIVE.of(context, context.selfId()))
                .replicationChannel(ClusterDriver.ephemeralChannel(context))
                .archiveClientContext(
                        new AeronArchive.Context().controlResponseChannel(ClusterDriver.ephemeralChannel(context)))
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(context.idleMode()::newStrategy)
                .segmentFileLength(SEGMENT_BYTES)
                .errorHandler(this::onArchiveError);
    }

    private ConsensusModule.Context consensusContext(final ClusterContext context) {
        final long timeoutNs = context.config().electionTimeoutNs();
        return new ConsensusModule.Context()
                .clusterMemberId(context.selfId())
                .appointedLeaderId(context.config().leaderId()) // -1 is also Aeron's value for none
                .clusterMembers(IntStream.range(0, context.config().nodeCount())
                        .mapToObj(nodeId -> Stream.of(ClusterEndpoint.values())
                                .map(endpoint -> endpoint.of(context, nodeId))
                                .collect(Collectors.joining(",", nodeId + ",", "")))
                        .collect(Collectors.joining("|")))
                .ingressChannel(AeronClusterChannel.INGRESS_CHANNEL)
                .logChannel("aeron:udp?term-length=4m")
                .replicationChannel(ClusterDriver.ephemeralChannel(context))
                .idleStrategySupplier(context.idleMode()::newStrategy)
                .useAgentInvoker(true)
                .leaderHeartbeatIntervalNs(timeoutNs / HEARTBEATS_PER_TIMEOUT)
                .electionStatusIntervalNs(timeoutNs / STATUS_UPDATES_PER_TIMEOUT)
                .errorHandler(errors)
                .terminationHook(() -> isTerminated = true);
    }

    /** Stops the node if the archive cannot write. Aeron itself terminates only if it recognises ENOSPC. */
    private void onArchiveError(final Throwable error) {
        errors.onError(error);
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            isTerminated |= cause instanceof IOException;
        }
    }

    /** Deletes the files by which Aeron refuses a restart for 10 s. The harness knows that the earlier process has exited. */
    private static void deleteMarkFiles(final Path archiveDirectory, final Path clusterDirectory) {
        try {
            Files.deleteIfExists(archiveDirectory.resolve(ArchiveMarkFile.FILENAME));
            Files.deleteIfExists(clusterDirectory.resolve(ClusterMarkFile.FILENAME));
            Files.deleteIfExists(clusterDirectory.resolve(ClusterMarkFile.markFilenameForService(0)));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int poll() {
        if (isTerminated || consensusModule.isClosed()) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "Aeron Cluster has terminated this node");
        }
        timers.update();
        return consensusModule.invoke();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(components);
        components.clear();
    }
}
