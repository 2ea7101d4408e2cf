import { modulesModel, readExecution, reportTrace, type TraceReport } from '@synod/conformance/browser';
import { constants, paxosFiles } from './chapters/models.js';
import { load } from './model.js';

/** Returns a function that validates a trace against Paxos with this many ballots, as `synod validate` does. */
export async function paxosValidator(
  ballots: number = 3,
): Promise<(file: string, text: string) => Promise<TraceReport>> {
  const cfg = `${constants({ ballots, hasNone: true })}\nINIT Init\nNEXT Next`;
  const { modules, root, config } = await load({ root: 'Paxos', files: paxosFiles, cfg });
  const model = modulesModel(modules, root, config);
  return async (file, text) => reportTrace(await readExecution({ file, chunks: [text] }), model, [file]);
}
