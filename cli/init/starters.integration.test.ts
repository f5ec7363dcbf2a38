/** Runs the tests that the starter projects come with. Their names are those of a user's project, although one needs a server. */
import './template/model.test.js'
import './template/async/booking.test.js'
import './template/postgres/shop.test.js'
