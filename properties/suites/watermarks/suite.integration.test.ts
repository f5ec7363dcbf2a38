import { describeDecided } from '../../../test/suites/decided.js'
import { watermarksSuite } from './suite.js'

describeDecided(watermarksSuite)
