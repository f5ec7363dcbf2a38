import { describeDecided } from '../../../test/suites/decided.js'
import { kraftSuite } from './suite.js'

describeDecided(kraftSuite, { neverQuiescent: true })
