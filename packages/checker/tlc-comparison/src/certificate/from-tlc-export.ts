import { IntList, labelKey } from '@synod/spec/internal';
import { createLabelReader } from '@synod/state-space/internal';
import type { TlcExportSource } from '@synod/state-space/node/internal';
import { type Chunks, key, readDotValues } from '@synod/tla';
import { Certifier, type GraphCertificate } from './certificate.js';
import { TransitionDeduplicator } from './deduplicate.js';

/** A state graph exported by TLC, whose certificate (an order-independent digest) is to be computed. */
export interface CertifiedSource extends Pick<TlcExportSource, 'variables' | 'labels' | 'counts'> {
  /** The graph, as `-dump dot,actionlabels` writes it. */
  readonly steps: {
    /** Opens the file. It is read again if some state's transitions are far apart in it. */
    readonly open: () => Chunks;
    readonly file: string;
  };
}

/** Options for `certifyExport`. */
export interface CertifyExportOptions {
  /** The maximum number of lines between two transitions of one state. A larger gap requires a second pass. */
  readonly window?: number;
}

/**
 * Computes the certificate of a TLC export while streaming it. It stores about 100 bytes per state and only the most
 * recent transitions, so the graph may be larger than memory.
 *
 * @throws InputError if the file is truncated or belongs to another model
 */
export async function certifyExport(
  source: CertifiedSource,
  options: CertifyExportOptions = {},
): Promise<GraphCertificate> {
  const { window = 1 << 16 } = options;
  // The states whose transitions are more than `window` lines apart. Each pass returns the new ones as `reopened`.
  const scattered = new Set<number>();
  for (;;) {
    const { certificate, reopened } = await readOnce(source, { window, scattered });
    if (reopened.size === 0) return certificate;
    // State IDs are the same in every pass and `scattered` only grows, so this loop terminates.
    for (const state of reopened) scattered.add(state);
  }
}

interface PassOptions {
  readonly window: number;
  readonly scattered: ReadonlySet<number>;
}

async function readOnce(
  { variables, labels, counts, steps: { open, file } }: CertifiedSource,
  pass: PassOptions,
): Promise<{ readonly certificate: GraphCertificate; readonly reopened: ReadonlySet<number> }> {
  const certifier = new Certifier(variables);
  const reader = createLabelReader(labels, file);
  const texts: string[] = [];
  const internLabel = (text: string | undefined): number => {
    const number = reader.intern(text);
    const { action, parameters } = reader.parsed(text);
    texts[number] ??= labelKey(action, parameters);
    return number;
  };
  const labelOf = (number: number): string => texts[number] as string;
  // Transitions that are emitted before their target states have been read.
  const [from, pendingLabels, to] = [new IntList(), new IntList(), new IntList()];
  const steps = new TransitionDeduplicator({
    ...pass,
    onTransition(source, label, target) {
      if (certifier.has(source) && certifier.has(target)) {
        certifier.step(source, labelOf(label), target);
        return;
      }
      from.push(source);
      pendingLabels.push(label);
      to.push(target);
    },
  });
  await readDotValues(
    open(),
    {
      node: (node, values, initial) => certifier.state(node, values.map(key), initial),
      edge(source, target, text, kind) {
        if (kind === 'step') steps.add(source, internLabel(text), target);
      },
    },
    { file, counts, variables },
  );
  steps.finish();
  for (let i = 0; i < from.length; i++) certifier.step(from.at(i), labelOf(pendingLabels.at(i)), to.at(i));
  return { certificate: certifier.certificate(), reopened: steps.reopened };
}
