import type { Conclusion } from '@synod/checklist/internal';
import { rejectOptions } from '@synod/tla/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { divergenceJson } from '../../terminal/divergence-json.js';
import { publishResult, type ReportOptions, verdictCase } from '../reports/publish.js';
import { type CompareOptions, compareFile } from './compare.js';

/** The options of `synod conform FILE`. */
export interface ConformFileOptions extends CompareOptions, ReportOptions {
  readonly json?: boolean;
  readonly tlc?: boolean;
}

/** Runs `synod conform FILE`, which compares a user's TypeScript specification with its TLA+ module. */
export async function conformFileCommand(
  [file = '', ...others]: readonly string[],
  options: ConformFileOptions,
): Promise<Conclusion> {
  if (others.length > 0) rejectOptions('name either one TypeScript file, or only bundled models');
  if (options.tlc === true)
    rejectOptions('--tlc is for the bundled models; run "synod export", and give its directory as --graph');
  const { conclusion, report, module, text } = await compareFile(file, options);
  const divergences = report.differences.map(divergenceJson);
  const fields = { file, module, compared: report.compared, formulas: report.formulas, divergences, text };
  console.log(options.json === true ? conclusionJson(conclusion, fields) : text);
  await publishResult('conform', conclusion, options, {
    cases: () => [
      verdictCase(file, conclusion, { text, place: report.formulas?.differences[0]?.code ?? { file } }),
    ],
  });
  return conclusion;
}
