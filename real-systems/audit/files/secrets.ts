/** Decides which names and values of a configuration file are safe to print. */

/** Quotes an invalid value only if it is short and plain: a missing line break can append a secret to it. */
export const quoteInvalidValue = (text: string): string =>
  text.length <= 24 && /^[\w.,*()/+ -]*$/.test(text) && !/pass|secret|token|auth/i.test(text)
    ? `'${text}'`
    : 'another value'

/** Distinguishes names of settings from stray lines of keys and tokens, which lenient formats also parse as names. */
export const isPrintableName = (name: string): boolean =>
  name.length <= 120 &&
  name
    .split(/[._ -]/)
    .every(
      (word) =>
        word.length <= 24 && /^([a-z]+(\d{1,3}[a-z]?)?([A-Z][a-z]+){0,3}(MS|GB)?|[A-Z]+\d?|\d{1,3})$/.test(word),
    )
