import { describeDecided } from '../../../test/suites/decided.js'
import { eventOrderSuite } from './suite.js'

describeDecided(eventOrderSuite)
