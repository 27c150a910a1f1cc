FROM python:3.11
COPY dist /tmp/dist
RUN python -m venv /opt/pbj && /opt/pbj/bin/pip install /tmp/dist/*.whl
COPY kantor /srv/kantor
COPY kasus.yaml /tmp/kasus.yaml
ENV PATH=/opt/pbj/bin:$PATH PBJ_CACHE=/opt/pbj/cache PBJ_KANTOR=/srv/kantor
RUN pbj check --semua && pbj run /tmp/kasus.yaml --out /tmp/naskah && chmod -R a+rX,go-w /opt/pbj /srv/kantor
USER nobody
