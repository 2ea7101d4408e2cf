/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { operationsOf } from './history.js';
export { modelNamed, modelNames } from './models/catalogue.js';
export { observeModel } from './observe-model.js';
