import type { Conclusion } from '@synod/checklist/internal';
import { openEngine } from '@synod/state-space/node/internal';
import { decideComparison, evaluateChecks, exploredChecklist } from './checklist.js';
import { compareWithTlc, type Verdict } from './compare-with-tlc.js';
import { exploreCompiled } from './sides/compiled.js';
import type { TlcExport } from './sides/tlc-export.js';

/** Checks a module that has no TypeScript transcription: compares only the compiled specification with TLC's export. */
export async function checkModule(
  files: { readonly spec: string; readonly cfg: string },
  tlc: TlcExport,
  onProgress: (phase: string) => void,
): Promise<Omit<Verdict, 'module' | 'conforms'> & { readonly conclusion: Conclusion }> {
  const { graph } = tlc;
  onProgress('compiling the specification');
  const opened = await openEngine(files);
  const compiled = evaluateChecks(opened, () =>
    exploreCompiled(opened.engine, { expected: graph.size, operators: [], domain: () => [], onProgress }),
  );
  onProgress('comparing');
  const { divergences, depth } = compareWithTlc(graph, compiled);
  const checklist = exploredChecklist(opened.spec, compiled, tlc);
  decideComparison(checklist, { states: graph.size, invariants: [], refinements: [], divergences });
  const transcription = { kind: 'comparison', name: 'the TypeScript code' } as const;
  checklist.remark(transcription, 'no-transcription');
  return {
    conclusion: checklist.conclude(),
    sides: ['expected', 'compiled'],
    states: graph.size,
    steps: graph.targets.length,
    depth,
    operators: { count: 0, values: 0 },
    invariants: compiled.evaluated.invariants,
    refinements: [],
    divergences: [...divergences, ...compiled.broken, ...(compiled.deadlocks ?? [])],
  };
}
