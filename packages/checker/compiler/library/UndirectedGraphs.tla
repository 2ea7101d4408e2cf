---- MODULE UndirectedGraphs ----
\* A graph is a record of a set `node` and a set `edge` of sets {a, b}; {a} leads from a to itself.
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt
LOCAL INSTANCE FiniteSets
LOCAL INSTANCE FiniteSetsExt

\* All graphs with the nodes S.
UndirectedGraphs(S) == [node : {S}, edge : SUBSET {{m, n} : m, n \in S}]

IsUndirectedGraph(G) ==
  /\ G = [node |-> G.node, edge |-> G.edge]
  /\ \A e \in G.edge : e \subseteq G.node /\ Cardinality(e) \in {1, 2}

IsLoopFreeUndirectedGraph(G) == IsUndirectedGraph(G) /\ \A e \in G.edge : Cardinality(e) = 2

UndirectedSubgraph(G) ==
  UNION {[node : {N}, edge : SUBSET {e \in G.edge : e \subseteq N /\ Cardinality(e) \in {1, 2}}] : N \in SUBSET G.node}

----

LOCAL Neighbours(G, n) == {m \in G.node : {m, n} \in G.edge}

\* Sequences of nodes that follow the edges. There may be infinitely many of them.
Path(G) == {p \in Seq(G.node) : p /= <<>> /\ \A i \in 2..Len(p) : {p[i - 1], p[i]} \in G.edge}

\* The paths that visit no node twice, built by extending paths one node at a time.
SimplePath(G) ==
  LET Next(p) == Neighbours(G, Last(p)) \ Range(p)
      Longer(i, paths) == paths \cup UNION {{Append(p, n) : n \in Next(p)} : p \in {q \in paths : Len(q) = i}}
  IN FoldSet(Longer, {<<n>> : n \in G.node}, 1..Cardinality(G.node))

\* The nodes that are reachable from n.
LOCAL Reached(G, n) ==
  LET edges == {e \in G.edge : e \subseteq G.node /\ Cardinality(e) = 2}
      Step(i, search) ==
        IF search.new = {}
        THEN search
        ELSE LET new == (UNION {e \in edges : \E m \in e : m \in search.new}) \ search.all
             IN [all |-> search.all \cup new, new |-> new]
  IN FoldSet(Step, [all |-> {n} \cap G.node, new |-> {n} \cap G.node], 1..Cardinality(G.node)).all

AreConnectedIn(m, n, G) == n \in Reached(G, m)

ConnectedComponents(G) ==
  FoldSet(LAMBDA n, found : IF \E C \in found : n \in C THEN found ELSE found \cup {Reached(G, n)}, {}, G.node)

IsStronglyConnected(G) == ConnectedComponents(G) = {G.node}
====
