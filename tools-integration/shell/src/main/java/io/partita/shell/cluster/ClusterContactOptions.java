package io.partita.shell.cluster;

import io.partita.engine.api.network.HostAndPort;
import io.partita.shell.options.AddressOption;
import io.partita.shell.options.ClusterCertificateOptions;
import io.partita.shell.options.ClusterContact;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which cluster a command is about, and how it is reached. */
final class ClusterContactOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec specification;

    @Option(
            names = "--at",
            split = ",",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:7100",
            converter = AddressOption.class,
            description = {
                "Nodes of the cluster, by the address that they --listen at.",
                "Default: ${DEFAULT-VALUE}, the first node of partita cluster demo."
            })
    private List<HostAndPort> contacts = List.of();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = "partita",
            description = "The name of the cluster. Default: ${DEFAULT-VALUE}")
    private String cluster = "";

    @Mixin
    private ClusterCertificateOptions certificates = new ClusterCertificateOptions();

    ClusterContact contact() {
        if (certificates.areIncomplete()) {
            throw new ParameterException(
                    specification.commandLine(),
                    "give all three of --cluster-certificate, --cluster-key and --cluster-authority, or none");
        }
        return new ClusterContact(contacts, cluster, certificates.certificates());
    }
}
