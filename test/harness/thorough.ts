/** The sizes of random inputs. The nightly workflow sets FAULTLINE_THOROUGH, which enlarges them and adds no test. */

export const isThorough = process.env.FAULTLINE_THOROUGH !== undefined

/** Returns the number of random examples for the current mode. */
export const tries = (usually: number, thoroughly: number): number => (isThorough ? thoroughly : usually)
