package io.partita.tck.benchmark.alternatives;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.partita.engine.api.Pending;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.MessageListener;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.messaging.SocketMessenger;
import io.partita.tck.benchmark.RawBytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Prints what an echo costs over the messaging of nodes and over gRPC. Both ends run in this process, on loopback, and
 * its CPU time is measured. Each request has a deadline and is handled in a pool, as between nodes.
 */
public final class Transports {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final byte[] REQUEST = new byte[200];
    private static final int UNDER_WAY = 64;
    private static final int REQUESTS = 50_000;
    private static final int ROUNDS = 12;

    private Transports() {}

    public static void main(String[] arguments) throws Exception {
        ExecutorService handlers = Executors.newFixedThreadPool(2);
        try {
            measureOurs(handlers);
            measureGrpc(handlers);
        } finally {
            handlers.shutdown();
        }
    }

    private static void measureOurs(Executor handlers) throws Exception {
        MessagingOptions options = MessagingOptions.of("benchmark");
        try (MessageListener listener =
                        MessageListener.start(ANY_PORT, Pending::of, handlers, options, System::nanoTime);
                SocketMessenger messenger = SocketMessenger.start(options, System::nanoTime)) {
            HostAndPort address = new HostAndPort(ANY_PORT.getHostString(), listener.port());
            measure("messaging", () -> messenger.send(address, REQUEST, PATIENCE)::get);
        }
    }

    private static void measureGrpc(Executor handlers) throws Exception {
        MethodDescriptor<byte[], byte[]> echo = MethodDescriptor.newBuilder(new RawBytes(), new RawBytes())
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("benchmark/echo")
                .build();
        ServerServiceDefinition service = ServerServiceDefinition.builder("benchmark")
                .addMethod(echo, ServerCalls.asyncUnaryCall((request, answer) -> {
                    answer.onNext(request);
                    answer.onCompleted();
                }))
                .build();
        Server server = NettyServerBuilder.forAddress(ANY_PORT)
                .executor(handlers)
                .addService(service)
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        server.getListenSockets().get(0))
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .build();
        try {
            measure(
                    "gRPC",
                    () -> ClientCalls.futureUnaryCall(
                            channel.newCall(echo, CallOptions.DEFAULT.withDeadlineAfter(PATIENCE)), REQUEST)::get);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static void measure(String name, Supplier<Callable<byte[]>> sending) throws Exception {
        List<Long> micros = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long start = cpuNanos();
            Queue<Callable<byte[]>> answers = new ArrayDeque<>();
            for (int i = 0; i < REQUESTS; i++) {
                answers.add(sending.get());
                if (answers.size() == UNDER_WAY) {
                    answers.remove().call();
                }
            }
            for (Callable<byte[]> answer : answers) {
                answer.call();
            }
            micros.add(Math.round((cpuNanos() - start) / 1e3 / REQUESTS));
        }
        System.out.println(name + ": microseconds of CPU a request, by round: " + micros);
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
