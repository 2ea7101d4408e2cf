import type { Counterexample, ProofResult } from '@synod/prover';
import { conclusionJson } from '../../terminal/conclusion.js';
import { stateJson } from '../../terminal/divergence-json.js';
import type { Report } from './report.js';

/** The output of `--json`. TLA+ values appear as canonical text. */
export function reportJson({ conclusion, verdict, message, modules }: Report): string {
  return conclusionJson(conclusion, {
    verdict: verdictJson(verdict),
    message,
    modules: modules.map((report) => ({
      module: report.module,
      file: report.file,
      verdict: verdictJson(report.verdict),
      theorems: report.theorems.map(({ counterexample, ...theorem }) => ({
        ...theorem,
        counterexample: counterexample && counterexampleJson(counterexample),
      })),
      warnings: report.warnings,
    })),
  });
}

/** In JSON output, all commands report an inconclusive result as `could not tell`. */
const verdictJson = (verdict: ProofResult['verdict']): string =>
  verdict === 'unknown' ? 'could not tell' : verdict;

/** The `path` field (the error trace) has the same format as in the output of `synod explore`. */
function counterexampleJson({ constants, states, ...rest }: Counterexample): object {
  return {
    ...rest,
    constants: stateJson(constants),
    path: states.map(({ action, values }) => ({ step: action, state: stateJson(values) })),
  };
}
