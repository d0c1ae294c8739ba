package io.partita.shell.trigger;

import io.partita.engine.api.stream.StreamRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts a program for each batch, without a shell, and writes the batch to its standard input. An exit code other than 0 is a failure.
 *
 * @param readsAnswer whether its standard output names failed changes; otherwise that is the trigger's own
 */
public record CommandTarget(List<String> command, Duration timeout, boolean readsAnswer) implements TriggerTarget {
    public CommandTarget {
        command = List.copyOf(command);
    }

    @Override
    public void deliver(List<StreamRecord> changes, Events events) throws Exception {
        byte[] batch = events.of(changes);
        long deadline = System.nanoTime() + timeout.toNanos();
        Process process = new ProcessBuilder(command)
                .redirectOutput(readsAnswer ? Redirect.PIPE : Redirect.INHERIT)
                .redirectError(Redirect.INHERIT)
                .start();
        try {
            // A program need not read its input, and may write before it does.
            Future<?> unused = beside(() -> {
                try (OutputStream input = process.getOutputStream()) {
                    input.write(batch);
                }
                return batch;
            });
            Future<byte[]> answer =
                    readsAnswer ? beside(() -> process.getInputStream().readNBytes(Events.MAX_ANSWER_BYTES)) : null;
            if (!process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new TimeoutException("the command has not ended within " + timeout);
            } else if (process.exitValue() != 0) {
                throw new IOException("the command has ended with the exit code " + process.exitValue());
            } else if (answer != null) {
                Events.checkAnswer(answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static Future<byte[]> beside(Callable<byte[]> work) {
        FutureTask<byte[]> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "partita-command");
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
