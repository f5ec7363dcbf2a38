/** Removes the line breaks of a report, and the lanes beside the further lines of a step, so that a test can match whole phrases. */
export const flowed = (report: string): string => report.replace(/\n[ │┃░▒]+/g, ' ').replace(/\s+/g, ' ')
