import { EvaluationError } from '@synod/tla';

/** TLC neither completed its search nor found a violation that Synod could reproduce. */
export class TlcFailure extends EvaluationError {}
