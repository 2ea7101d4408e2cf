---- MODULE Folds ----

\* op(f(x1), op(f(x2), ... base)), where `choose` selects x1 from S, x2 from the rest, and so on.
MapThenFoldSet(op(_, _), base, f(_), choose(_), S) ==
  LET folded[T \in SUBSET S] ==
        IF T = {}
        THEN base
        ELSE LET x == choose(T) IN op(f(x), folded[T \ {x}])
  IN folded[S]
====
