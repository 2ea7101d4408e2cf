/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { compareFormulas, type FormulaComparison, type FormulaSource } from './compare.js';
export type { FormulaDifference, QuotedLine } from './quote.js';
