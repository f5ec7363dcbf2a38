/** The modules that contain the history checkers. They are a script of their own, since few models import them. */
export * as history from '../../../checkers/history/index.js'
export * as checkers from '../../../checkers/index.js'
export * as properties from '../../../properties/index.js'
