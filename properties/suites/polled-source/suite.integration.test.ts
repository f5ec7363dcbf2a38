import { describeDecided } from '../../../test/suites/decided.js'
import { polledSourceSuite } from './suite.js'

describeDecided(polledSourceSuite)
