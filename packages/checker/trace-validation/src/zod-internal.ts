/**
 * Internal API: for Synod's own packages. It can change in any release.
 * It is separate because zod's types need DOM or Node typings, and so must stay out of public declarations.
 *
 * @packageDocumentation
 */

export { zod } from '#libraries';
