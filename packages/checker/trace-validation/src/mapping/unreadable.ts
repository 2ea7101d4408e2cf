/**
 * Thrown while a record is mapped, if something that the mapping needs from it cannot be read. The record is then
 * counted as unreadable: it is never ignored, and a later divergence is inconclusive.
 *
 * The message is a clause such as `the key "msg" is repeated with different values`.
 */
export class UnreadableRecord extends Error {}
