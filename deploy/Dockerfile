# Build the jar with ./mvnw package, then the image (BuildKit reads Dockerfile.dockerignore):
#   docker build -f deploy/Dockerfile -t vertx-gossip .
FROM eclipse-temurin:25-jre-alpine

RUN addgroup -S -g 10001 gossip && adduser -S -D -H -u 10001 -G gossip gossip \
    && mkdir /data && chown gossip:gossip /data
COPY target/gossip.jar /app/gossip.jar
# A CDS archive of the agent's classes shortens start-up.
RUN java -XX:+UseSerialGC -XX:ArchiveClassesAtExit=/app/classes.jsa -jar /app/gossip.jar warm-up

USER 10001:10001
WORKDIR /data
VOLUME /data

# Defaults that flags and -e can override. Only health checks and metrics need no token.
ENV GOSSIP_DB=/data/gossip.db GOSSIP_WEB=0.0.0.0:8080

EXPOSE 7946/tcp 7946/udp 8080/tcp
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 \
  CMD ["wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/health/live"]

# The JVM receives SIGTERM directly, and the agent leaves the cluster gracefully.
STOPSIGNAL SIGTERM
# To override these flags, set _JAVA_OPTIONS, for example to "-XX:-UseSerialGC -XX:+UseG1GC".
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms8m", "-XX:-UsePerfData", "-XX:MaxRAMPercentage=70", "-XX:SharedArchiveFile=/app/classes.jsa", "-jar", "/app/gossip.jar"]
CMD ["agent"]
