import { describeDecided } from '../../../test/suites/decided.js'
import { reshardingSuite } from './suite.js'

describeDecided(reshardingSuite)
