/** Assumptions shared by Kafka's promises. */
export const KAFKA_ASSUMPTIONS = {
  features:
    'the cluster was created with this version (an upgraded one keeps its features: add the output of kafka-features describe)',
  clients:
    "application code overrides no client setting, and defaults without another source are those of this version's Java client",
  replicas: 'more than three replicas behave like three, and the controller does not fail',
  group: 'all consumers of a group have the same settings',
} as const
