<w:p>
  <w:pPr><w:spacing w:line="240" w:lineRule="auto"/><w:jc w:val="center"/></w:pPr>
  <w:r><w:drawing><inline xmlns="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing">
    <extent cx="1080000" cy="1080000"/><docPr id="{n}" name="QR {n}"/>
    <a:graphic xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main">
      <a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/picture">
        <pic xmlns="http://schemas.openxmlformats.org/drawingml/2006/picture">
          <nvPicPr><cNvPr id="{n}" name="QR {n}"/><cNvPicPr/></nvPicPr>
          <blipFill><a:blip r:embed="image{n}"/><a:stretch><a:fillRect/></a:stretch></blipFill>
          <spPr><a:xfrm><a:off x="0" y="0"/><a:ext cx="1080000" cy="1080000"/></a:xfrm><a:prstGeom prst="rect"/></spPr>
        </pic>
      </a:graphicData>
    </a:graphic>
  </inline></w:drawing></w:r>
</w:p>
