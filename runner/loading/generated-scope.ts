/** What a target says about itself if a check has made it up. */
import type { GeneratedWorkload } from '../../explore/vary/index.js'
import type { TraceOrigin } from '../../traces/index.js'

export interface GeneratedScope {
  /** Set if the check has made up the configuration or its bounds, and neither the suite nor the user named them. */
  readonly isWorld?: true
  /** Present if its bounds are raised: the configuration that it comes from, and the new values. */
  readonly raised?: NonNullable<TraceOrigin['raised']>
  /** Present if a field of its configuration holds a workload that no named configuration has. */
  readonly generatedWorkload?: GeneratedWorkload
}
