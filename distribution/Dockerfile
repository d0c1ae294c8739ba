# A server from the archive. Build with: mvn -Pquick package && docker build -t partita distribution
FROM docker.io/library/eclipse-temurin:25-jre

ARG VERSION=0.7.0
ADD target/partita-${VERSION}.tar.gz /opt/
RUN ln -s /opt/partita-${VERSION}/bin/partita /usr/local/bin/partita \
    && useradd --uid 10001 --user-group --create-home partita \
    && install -d -o partita -g partita -m 700 /var/lib/partita

USER 10001
# The storage engine keeps its caches outside the heap.
ENV JAVA_OPTS=-XX:MaxRAMPercentage=50
VOLUME /var/lib/partita
EXPOSE 8000
ENTRYPOINT ["partita"]
CMD ["server", "--data", "/var/lib/partita", "--host", "0.0.0.0", "--tls-cert", "/etc/partita/tls.pem", "--tls-key", "/etc/partita/tls.key"]
