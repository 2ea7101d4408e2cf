import type { PhaseResults } from '@synod/explorer/internal';
import { EvaluationError } from '@synod/tla';

/** TLC neither completed its search nor found a violation that Synod could reproduce. */
export class TlcFailure extends EvaluationError {}

/** The ending of a search whose result cannot be used. */
export function failed(message: string): PhaseResults['search']['ending'] {
  return { type: 'error', error: new TlcFailure(message), path: [] };
}
