import { describeDecided } from '../../../test/decided.js'
import { eventOrderSuite } from './suite.js'

describeDecided(eventOrderSuite)
