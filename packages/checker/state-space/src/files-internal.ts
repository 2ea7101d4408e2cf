/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Reads state graphs and cfg files. Importing it does not load the compiler.
 *
 * @packageDocumentation
 */

export { type FileReference, graphBytes, pathOf, readConfigText, standardInput } from './model/files.js';
export { type OpenGraphOptions, openGraph } from './model/open-graph.js';
