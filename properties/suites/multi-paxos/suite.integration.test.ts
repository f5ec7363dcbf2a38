import { describeDecided } from '../../../test/suites/decided.js'
import { multiPaxosSuite } from './suite.js'

describeDecided(multiPaxosSuite, { neverQuiescent: true })
