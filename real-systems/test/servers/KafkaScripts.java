import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.serialization.*;

/**
 * Runs scripts against a broker, and prints what its clients observe, in the format of log-acceptor.ts.
 * Arguments: the broker's address, and then names such as zombie.eager. Each has a topic and a group of that name.
 */
public class KafkaScripts {
  static final int PATIENCE_MS = 120_000;
  /** For a consumer that is to be evicted once it stops polling. */
  static final Map<String, Object> STALLING = Map.of("max.poll.interval.ms", 5000);
  static String address;
  static Admin admin;
  static KafkaProducer<String, String> sharedProducer;

  final String name;
  final List<String> observed = new ArrayList<>();
  final List<Member> members = new ArrayList<>();

  KafkaScripts(String name) {
    this.name = name;
  }

  void alone() throws Exception {
    createTopic(1, 2);
    var a = new Member(STALLING).read(2).stall();
    a.commit(0, 1);
    a.read(1);
  }

  void zombie() throws Exception {
    createTopic(2, 2);
    var a = new Member(STALLING).read(4).stall();
    var b = new Member().read(4);
    b.commit(0, 2);
    b.commit(1, 2);
    a.commit(0, 1);
    share(a, b);
    a.commit(b.client.assignment().iterator().next().partition(), 1);
    b.close();
    a.read(1);
  }

  void kept() throws Exception {
    createTopic(2, 2);
    var a = new Member().read(4);
    var b = new Member();
    pollUntil(() -> b.count >= 2 && a.count >= (name.endsWith("eager") ? 6 : 4), a, b);
  }

  void revoke() throws Exception {
    createTopic(2, 2);
    var a = new Member().read(4);
    a.commitsOnRevocation = true;
    var b = new Member();
    share(a, b);
    produce(0);
    produce(1);
    b.read(1);
  }

  void unaware() throws Exception {
    createTopic(1, 1);
    var a = new Member(Map.of("session.timeout.ms", 2 * PATIENCE_MS, "heartbeat.interval.ms", PATIENCE_MS)).read(1);
    admin.removeMembersFromConsumerGroup(name, new RemoveMembersFromConsumerGroupOptions()).all().get();
    a.stall();
    new Member().read(1);
    produce(0);
    a.read(1).commit(0, 2);
  }

  void gone() throws Exception {
    createTopic(2, 0);
    var a = new Member(STALLING);
    var b = new Member();
    share(a, b);
    note(a.id, "end");
    produce(0);
    produce(1);
    pollUntil(() -> b.client.assignment().size() == 2 && b.count >= 2, b);
  }

  void autoCommit() throws Exception {
    holdSecondBatch().stall();
    new Member().read(1);
  }

  void commitOnClose() throws Exception {
    holdSecondBatch().close();
    new Member().read(1);
  }

  Member holdSecondBatch() throws Exception {
    createTopic(1, 3);
    var options = Map.<String, Object>of("enable.auto.commit", true, "auto.commit.interval.ms", 100);
    var a = new Member(STALLING, options, Map.of("max.poll.records", 1)).read(1);
    // The next poll commits only if the interval has passed.
    Thread.sleep(500);
    return a.read(1);
  }

  void latest() throws Exception {
    createTopic(1, 1);
    var a = new Member(STALLING, Map.of("auto.offset.reset", "latest"));
    for (int round = 0; round < 2; round++) {
      if (round > 0) a.stall();
      produce(0);
      int earlier = a.assignments;
      pollUntil(() -> a.assignments > earlier, a);
      a.client.position(partition(0));
      produce(0);
      a.read(1);
    }
  }

  void pastTheEnd() throws Exception {
    createTopic(1, 1);
    var a = new Member().read(1);
    a.commit(0, 99);
    a.close();
    new Member().read(1);
  }

  void seek() throws Exception {
    createTopic(1, 2);
    var a = new Member();
    a.seek(1);
    a.read(2).seek(1);
    a.read(1);
  }

  void lateTransaction() throws Exception {
    createTopic(1, 2);
    var a = new Member(STALLING).read(2);
    commitAsZombie(a, a.client.groupMetadata());
  }

  @SuppressWarnings("removal")
  void unfencedTransaction() throws Exception {
    createTopic(1, 2);
    commitAsZombie(new Member(STALLING).read(2), new ConsumerGroupMetadata(name));
  }

  void commitAsZombie(Member zombie, ConsumerGroupMetadata identity) throws Exception {
    zombie.stall();
    new Member().read(2);
    transact(zombie, identity);
  }

  /** The offsets of a transaction are under way while a second member joins. */
  void refusedTransaction() throws Exception {
    createTopic(1, 2);
    var a = new Member().read(2);
    var identity = a.client.groupMetadata();
    var b = new Member();
    pollUntil(() -> a.client.groupMetadata().generationId() > identity.generationId(), a, b);
    transact(a, identity);
    produce(0);
    boolean isEager = name.endsWith("eager");
    pollUntil(() -> a.count + b.count >= (isEager ? 5 : 3), a, b);
    if (isEager) return;
    a.seek(0);
    transact(a.read(3), a.client.groupMetadata());
  }

  void transact(Member member, ConsumerGroupMetadata identity) {
    try (var producer = beginTransaction()) {
      producer.sendOffsetsToTransaction(offsets(0, 2), identity);
      producer.commitTransaction();
      note(member.id, "commit 0@2 accepted");
    } catch (CommitFailedException error) {
      note(member.id, "commit 0@2 refused");
    }
  }

  void openTransaction() throws Exception {
    createTopic(1, 2);
    try (var producer = beginTransaction()) {
      var a = new Member(STALLING).read(2);
      producer.sendOffsetsToTransaction(offsets(0, 1), a.client.groupMetadata());
      // It counts from here, if it commits at all. Otherwise the script fails below.
      note(a.id, "commit 0@1 accepted");
      a.stall();
      var b = new Member();
      pollUntil(() -> b.assignments > 0, b);
      for (int i = 0; i < 5; i++) b.poll();
      producer.commitTransaction();
      b.read(1);
    }
  }

  void aborted() throws Exception {
    createTopic(1, 0);
    try (var producer = beginTransaction()) {
      producer.send(new ProducerRecord<>(name, "value")).get();
      producer.abortTransaction();
    }
    new Member(Map.of("isolation.level", "read_uncommitted")).read(1);
  }

  void gaps() throws Exception {
    createTopic(1, 0);
    try (var producer = beginTransaction()) {
      producer.send(new ProducerRecord<>(name, "value"));
      producer.commitTransaction();
      note("producer transact");
    }
    var a = new Member().read(1);
    produce(0);
    a.read(1);
  }

  void retry() throws Exception {
    loseReply(Map.of("enable.idempotence", false));
  }

  void idempotentRetry() throws Exception {
    loseReply(Map.of("enable.idempotence", true));
  }

  void noRetry() throws Exception {
    loseReply(Map.of("retries", 0));
  }

  /** The test's proxy breaks the connection when it first sees such a value. */
  void loseReply(Map<String, Object> options) throws Exception {
    createTopic(1, 1);
    try (var producer = createProducer(options)) {
      producer.send(new ProducerRecord<>(name, "<lose reply " + name + ">")).get();
      note("producer retry accepted");
    } catch (ExecutionException error) {
      if (!(error.getCause() instanceof NetworkException)) throw error;
      note("producer retry failed");
    }
    produce(0);
  }

  void lostFetch() throws Exception {
    createTopic(1, 0);
    produce(0, "<lose fetch " + name + ">");
    new Member().read(1);
  }

  class Member implements ConsumerRebalanceListener {
    final String id = String.valueOf((char) ('a' + members.size()));
    final KafkaConsumer<String, String> client;
    final Set<String> lost = new TreeSet<>();
    final Set<String> assigned = new TreeSet<>();
    int count;
    int assignments;
    boolean commitsOnRevocation;

    @SafeVarargs
    Member(Map<String, Object>... options) {
      var config = configWith(Map.of("group.id", name, "enable.auto.commit", false));
      config.putAll(Map.of("auto.offset.reset", "earliest", "isolation.level", "read_committed"));
      if (name.endsWith("kip848")) config.put("group.protocol", "consumer");
      else config.put("heartbeat.interval.ms", 500);
      if (name.endsWith("cooperative"))
        config.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
      for (var each : options) config.putAll(each);
      client = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
      client.subscribe(List.of(name), this);
      members.add(this);
      var autoCommit = config.get("enable.auto.commit");
      boolean isInBackground = autoCommit.equals(true) && name.endsWith("kip848");
      note(id, "subscribe", config.get("auto.offset.reset"), isInBackground ? "background" : autoCommit);
    }

    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      for (var each : partitions) assigned.add("+" + each.partition());
      assignments += partitions.size();
    }

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      if (!assigned.isEmpty()) notePoll(Set.of());
      for (var each : partitions) {
        if (commitsOnRevocation) commit(each.partition(), 2);
        lost.add("-" + each.partition());
      }
    }

    void poll() {
      var records = new TreeSet<String>();
      for (var record : client.poll(Duration.ofMillis(200))) records.add(record.partition() + "@" + record.offset());
      count += records.size();
      notePoll(records);
    }

    void notePoll(Set<String> records) {
      var words = new ArrayList<>(lost);
      words.addAll(assigned);
      words.addAll(records);
      if (!words.isEmpty()) note(id, "poll", String.join(" ", words));
      lost.clear();
      assigned.clear();
    }

    Member read(int more) throws Exception {
      int goal = count + more;
      pollUntil(() -> count >= goal, this);
      return this;
    }

    /** Waits until the group, of which it is the only member, has removed it. */
    Member stall() throws Exception {
      pollUntil(() -> admin.describeConsumerGroups(List.of(name)).all().get().get(name).members().isEmpty());
      note(id, "evicted");
      return this;
    }

    void commit(int partition, long offset) {
      try {
        client.commitSync(offsets(partition, offset));
        note(id, "commit", partition + "@" + offset, "accepted");
      } catch (CommitFailedException error) {
        note(id, "commit", partition + "@" + offset, "refused");
      }
    }

    void seek(long offset) {
      try {
        client.seek(partition(0), offset);
        note(id, "seek", "0@" + offset, "accepted");
      } catch (IllegalStateException error) {
        note(id, "seek", "0@" + offset, "refused");
      }
    }

    void close() {
      commitsOnRevocation = false;
      client.close();
      note(id, "end");
    }
  }

  void note(Object... words) {
    observed.add(String.join(" ", Arrays.stream(words).map(String::valueOf).toList()));
  }

  TopicPartition partition(int number) {
    return new TopicPartition(name, number);
  }

  Map<TopicPartition, OffsetAndMetadata> offsets(int number, long offset) {
    return Map.of(partition(number), new OffsetAndMetadata(offset));
  }

  void createTopic(int partitions, int records) throws Exception {
    admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
    note("admin create", partitions);
    for (int i = 0; i < partitions * records; i++) produce(i % partitions);
  }

  void produce(int partition) throws Exception {
    produce(partition, "value");
  }

  void produce(int partition, String value) throws Exception {
    long offset = sharedProducer.send(new ProducerRecord<>(name, partition, null, value)).get().offset();
    note("producer produce", partition + "@" + offset);
  }

  KafkaProducer<String, String> beginTransaction() {
    var producer = createProducer(Map.of("transactional.id", name));
    producer.initTransactions();
    producer.beginTransaction();
    return producer;
  }

  void share(Member a, Member b) throws Exception {
    pollUntil(() -> a.client.assignment().size() == 1 && b.client.assignment().size() == 1, a, b);
  }

  void pollUntil(Callable<Boolean> isDone, Member... polling) throws Exception {
    long deadline = System.currentTimeMillis() + PATIENCE_MS;
    while (!isDone.call()) {
      if (System.currentTimeMillis() > deadline) throw new TimeoutException();
      if (polling.length == 0) Thread.sleep(500);
      for (var member : polling) member.poll();
    }
  }

  static Map<String, Object> configWith(Map<String, Object> options) {
    var config = new HashMap<>(options);
    config.putAll(Map.of("bootstrap.servers", address, "enable.metrics.push", false));
    return config;
  }

  static KafkaProducer<String, String> createProducer(Map<String, Object> options) {
    return new KafkaProducer<>(configWith(options), new StringSerializer(), new StringSerializer());
  }

  String run() {
    try {
      KafkaScripts.class.getDeclaredMethod(name.split("\\.")[0]).invoke(this);
    } catch (ReflectiveOperationException error) {
      note("script error", error.getCause());
    }
    var line = String.join("; ", observed);
    for (var member : members) member.close();
    return line;
  }

  public static void main(String[] args) throws Exception {
    address = args[0];
    admin = Admin.create(configWith(Map.of()));
    sharedProducer = createProducer(Map.of());
    var pool = Executors.newFixedThreadPool(6);
    var lines = Arrays.stream(args).skip(1).map(name -> pool.submit(() -> new KafkaScripts(name).run())).toList();
    pool.shutdown();
    for (var line : lines) System.out.println(line.get());
  }
}
