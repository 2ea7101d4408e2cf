/**
 * Low-level API. The `synod` command as a Commander program.
 *
 * @packageDocumentation
 */

export { program } from './program.js';
