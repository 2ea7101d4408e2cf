/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { toBehaviour } from './describe/check-result.js';
export { markPath } from './mark.js';
export { isMapping } from './opened-files.js';
export { storyModels } from './story-models.js';
export { splitSyntax } from './syntax.js';
export type { ModelSource, ReportContent } from './types.js';
export { uniqueNames } from './unique-names.js';
