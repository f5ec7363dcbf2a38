/** The assumptions that almost every service brings with it, and so say nothing about a particular program. */
export const STANDING_NOTES = {
  HTTP: 'an HTTP request arrives together with its body, and so does each piece of a reply that a server writes at once; a delay or a break within those was not explored',
  logs: 'the program writes log files, which are discarded; those writes never fail',
  metrics: 'the program reads metrics of its process, which are constants; files under /proc and /sys count as absent',
  TLS: 'connections that ask for TLS are not encrypted; certificates are not checked',
} as const

export const topicOfNote = (sentence: string): string | undefined =>
  Object.entries(STANDING_NOTES).find(([, text]) => text === sentence)?.[0]
