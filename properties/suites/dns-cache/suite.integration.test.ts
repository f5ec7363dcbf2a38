import { describeDecided } from '../../../test/suites/decided.js'
import { dnsCacheSuite } from './suite.js'

describeDecided(dnsCacheSuite)
