import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { ErrorMessage, Panel } from '../components/common.js';
import { TextEditor } from '../components/text-editor.js';
import type { ModelSource, Problem } from '../types.js';

interface SourceProps {
  readonly source: ModelSource;
  /** The modules to offer besides the root, the first of which is shown first. */
  readonly files: readonly string[];
  readonly problem: Problem | undefined;
  readonly onChange: (source: ModelSource) => void;
}

/** The files of the model, one at a time, in an editor. */
export function SourcePanel({ source, files, problem, onChange }: SourceProps): JSX.Element {
  const { root, cfg } = source;
  const texts: ModelSource['files'] = { ...source.files, [`${root}.cfg`]: cfg };
  const offered = [problem?.file ?? [], files, `${root}.tla`, `${root}.cfg`]
    .flat()
    .filter((name) => Object.hasOwn(texts, name));
  const [chosen, choose] = useState('');
  const file = Object.hasOwn(texts, chosen) ? chosen : (offered[0] as string);
  // The editor owns its text, so it is replaced if the back button or a link has changed the file.
  const owned = useRef({ file, text: texts[file], version: 0 });
  if (owned.current.file !== file || owned.current.text !== texts[file])
    owned.current = { file, text: texts[file], version: owned.current.version + 1 };
  const edit = (text: string): void => {
    owned.current.text = text;
    choose(file);
    onChange(
      file.endsWith('.cfg')
        ? { ...source, cfg: text }
        : { ...source, files: { ...source.files, [file]: text } },
    );
  };
  return (
    <Panel title="Source" aside="edits apply to this page only">
      <div class="tabs">
        {[...new Set([...offered, file])].toSorted().map((name) => (
          <button type="button" key={name} aria-pressed={name === file} onClick={() => choose(name)}>
            <code>{name}</code>
          </button>
        ))}
      </div>
      <TextEditor
        key={owned.current.version}
        {...{ file, problem }}
        text={texts[file] ?? ''}
        onChange={edit}
      />
      {problem !== undefined && chosen !== '' && <ErrorMessage problem={problem} />}
    </Panel>
  );
}
